#!/usr/bin/perl
# follow.pl [once]: writes the master of each shard to the file in HOSTALIASES, every second. Each time it asks one
# Sentinel of each shard, and the next one the next time. If that Sentinel names a different master than before, more
# than half of the shard's Sentinels (PROXY_SENTINELS is their number) must confirm it. So a Sentinel that is cut off
# with an old master changes nothing. Connections to Sentinels are kept open.
use strict;
use warnings;
use Socket qw(:DEFAULT SOCK_NONBLOCK getaddrinfo);

my $run = '/run/redisinfra';
my $sentinels = $ENV{PROXY_SENTINELS};
my $seconds = 2;

sub command { return join '', '*', scalar @_, "\r\n", map { '$' . length . "\r\n$_\r\n" } @_ }

sub lines {
    my ($file) = @_;
    open my $lines, '<', $file or return;
    return <$lines>;
}

# Returns the shards with replicas, from the declared and the served configuration. Their host names have no dots.
sub shards {
    my %names = map { /^\s*- ([^\s.:]+):/ ? ($1 => 1) : () }
        lines('/etc/redisinfra/nutcracker.yml'), lines("$run/now/nutcracker.yml");
    return sort keys %names;
}

# The connections to Sentinels, by "SHARD NUMBER".
my %links;

sub connect_to {
    my ($shard, $number) = @_;
    my @place = ("$shard-sentinel-$number.$shard-sentinels.$ENV{PROXY_DOMAIN}", 26379);
    my ($error, $address) = getaddrinfo(@place, { socktype => SOCK_STREAM });
    return if $error;
    socket my $socket, $address->{family}, SOCK_STREAM | SOCK_NONBLOCK, 0 or return;
    # The connection is established in the background, while others are asked.
    connect $socket, $address->{addr};
    my ($password) = lines('/etc/redisinfra-access/proxy');
    return { socket => $socket, is_new => 1, in => '', out => command('AUTH', 'redisinfra-proxy', $password) };
}

# Returns the master from a complete reply, an empty text if the Sentinel knows none, and nothing if the reply is
# incomplete.
sub read_master {
    my ($link) = @_;
    $link->{is_new} = 0 if $link->{is_new} && $link->{in} =~ s/\A[+-].*\r\n//;
    return if $link->{is_new};
    $link->{in} =~ /\A(?:\*2\r\n\$\d+\r\n(\S+)\r\n\$\d+\r\n\d+|\*-1|[^*].*)\r\n\z/ or return;
    $link->{in} = '';
    return $1 // '';
}

# Asks several Sentinels at once, and returns the answers that arrive in time.
sub ask {
    my %said;
    for my $sentinel (@_) {
        my ($shard, $number) = split ' ', $sentinel;
        my $link = $links{$sentinel} //= connect_to($shard, $number) or next;
        $link->{out} .= command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', $shard);
    }
    my $end = time + $seconds;
    while (my @waiting = grep { $links{$_} && !defined $said{$_} } @_) {
        my ($read, $write) = ('', '');
        for (map { $links{$_} } @waiting) {
            vec(${$_->{out} eq '' ? \$read : \$write}, fileno $_->{socket}, 1) = 1;
        }
        if (time > $end) {
            # Late replies would be mistaken for the answers to the next question.
            delete @links{@waiting};
            last;
        }
        select $read, $write, undef, 1;
        for (@waiting) {
            my $link = $links{$_};
            my $socket = fileno $link->{socket};
            if (vec $write, $socket, 1) {
                syswrite $link->{socket}, $link->{out} or delete $links{$_};
                $link->{out} = '';
            }
            elsif (vec $read, $socket, 1) {
                sysread $link->{socket}, $link->{in}, 4096, length $link->{in} or delete $links{$_};
                $said{$_} = read_master($link);
            }
        }
    }
    return \%said;
}

my %noted = map { split } lines("$run/masters");
my $written;

sub look {
    my ($first) = @_;
    my @shards = shards();
    my $said = ask(map { "$_ $first" } @shards);
    my @unsure = grep { !$noted{$_} || $noted{$_} ne ($said->{"$_ $first"} // '') } @shards;
    $said = ask(map { my $shard = $_; map { "$shard $_" } 0 .. $sentinels - 1 } @unsure);
    for my $shard (@unsure) {
        my %votes;
        $votes{$said->{"$shard $_"} // ''}++ for 0 .. $sentinels - 1;
        for (grep { $_ ne '' } keys %votes) { $noted{$shard} = $_ if $votes{$_} * 2 > $sentinels }
    }
    my $text = join '', map { "$_ $noted{$_}\n" } grep { $noted{$_} } @shards;
    return if defined $written && $text eq $written;
    open my $file, '>', "$run/masters.new" or die "$run/masters.new: $!\n";
    print $file $text;
    close $file or die "$run/masters.new: $!\n";
    rename "$run/masters.new", "$run/masters" or die "$run/masters: $!\n";
    $written = $text;
}

$SIG{PIPE} = 'IGNORE';
for (my $turn = 0; ; $turn++) {
    look($turn % $sentinels);
    last if @ARGV;
    sleep 1;
}
